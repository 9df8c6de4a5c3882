# The reads need 15/s x 100 kB = 12 Mbit/s. Round robin spreads them over the links, but a leader proxy overloads that to e3.
default_link: {rtt: 2ms, queue: 10240p}
default_interfaces: false
links: {api-e1: {rtt: 4ms, rate: 10Mbps}, api-e2: {rtt: 4ms, rate: 10Mbps}, api-e3: {rtt: 4ms, rate: 10Mbps}}
leader: e1
transport: message
workload: {put: 1, linearizable_range: 19, value_size: 100kB, rate: 15/s}
