topology:
  type: stacked
  members: [a1, a2, b1, b2, wit]
  api_servers: [a1, a2, b1, b2]
  sites: {dca: [a1, a2], dcb: [b1, b2], cloud: [wit]}
default_link: {rtt: 0.2ms}
links: {dca-dcb: {rtt: 4ms}, dca-cloud: {rtt: 30ms}, dcb-cloud: {rtt: 36ms}}
faults: [{at: 10s, type: site-loss, target: dca}]
