%YAML 1.2
---
default_link: &wan {rtt: 500µs, rate: 1Gbps}
links:
  e1-e2: {<<: [*wan, {loss: 1%}], rtt: 2ms}
member: &member
  version: &version 3.6
member_overrides: {e1: *member, e2: {version: *version}}
description: >-
  folded
  "text"
...
