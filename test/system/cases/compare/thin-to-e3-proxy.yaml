extends: thin-to-e3.yaml
proxy: {target_policy: leader}
links: {api-e1: {rate: 50Mbps}, api-e2: {rate: 50Mbps}}
