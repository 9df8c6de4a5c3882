topology:
  type: stacked
  members: [arb, p, q, r, s]
  api_servers: [s, q, p, r]
  sites: {aaa: [arb], north: [r, p], south: [s, q]}
default_link: {rtt: 0.2ms}
links: {north-south: {rtt: 4ms}, aaa-south: {rtt: 30ms}, aaa-north: {rtt: 36ms}}
faults: [{at: 10s, type: site-loss, target: south}]
