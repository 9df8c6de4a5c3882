# Three regions, with one control-plane node in each.
name: cluster
description: Three regions
seed: 7
topology:
  type: stacked
  members: [fra, lon, nyc]
links:
  fra-lon: {rtt: 15ms}
  fra-nyc: {rtt: 85ms, loss: 0.1%}
  lon-nyc:
    rtt: 72ms
member:
  version: 3.5
  disk: ssd
  pre_vote: true
transport: message
workload:
  rate: 100/s
  value_size: 2Ki
  put: 0.5
faults:
  - type: crash
    target: leader
    at: 1m30s
