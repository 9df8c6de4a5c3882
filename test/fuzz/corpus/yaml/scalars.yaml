topology: {members: [no, 3.10, 1e3, 0x1F, true], sites: {007: [1e3]}}
default_link: {rtt: '1ms'}
? leader
: 3.10
name: "\u00e9\t"
proxy: ~
seed: 0o7
faults: [{type: partition, groups: [1e3, [no]]}]
