topology: {type: stacked, members: [a1, b1, c1], sites: {a: [a1], b: [b1], c: [c1]}, regions: {ams: [a, b, c]}}
default_link: {rtt: 1ms}
transport: message
