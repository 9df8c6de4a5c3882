topology:
  type: stacked
  members: [e1, e2, witness]
  api_servers: [e1, e2]
  sites: {dc1: [e1], dc2: [e2], lon: [witness]}
  regions: {fra: [dc1, dc2]}
links: {dc1-dc2: {rtt: 1ms}, dc1-lon: {rtt: 15ms}, dc2-lon: {rtt: 15ms}}
