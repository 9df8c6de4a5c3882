scenario: lan.json
settings: {kubernetes.version: $v}
axes:
- grid: {$v: [1.20, 1.32], default_link.rtt: {from: 1ms, to: 1m1s, count: 3}}
- list: [{member: {version: 3.5}}]
- variants: {$x: {a: {leader: 1}}}
metrics: {ok: /requests/ok}
