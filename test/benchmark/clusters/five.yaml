topology:
  type: stacked
  members: [e1, e2, e3, e4, e5]
  sites: {fra: [e1, e2], lon: [e3, e4], ams: [e5]}
default_link: {rtt: 0.5ms}
links: {fra-lon: {rtt: 15ms}, fra-ams: {rtt: 8ms}, lon-ams: {rtt: 9ms}}
