# Slightly above the capacity of these disks, the backlog needs over a minute to reach etcd's request timeout.
default_link: {rtt: 1ms}
leader: e1
transport: message
default_interfaces: false
client: {tls: false} # With TLS, HTTP/2's window limits the load before the disk does.
member: {disk: block-storage, quota_backend_bytes: 0B}
workload: {value_size: 200KiB, arrivals: even}
