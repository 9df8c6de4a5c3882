# Slightly above the capacity of these disks, the backlog needs over a minute to reach etcd's request timeout.
default_link: {rtt: 1ms}
leader: e1
transport: message
default_interfaces: false
member: {disk: block-storage, quota_backend_bytes: 0B}
workload: {value_size: 200KiB, arrivals: even}
