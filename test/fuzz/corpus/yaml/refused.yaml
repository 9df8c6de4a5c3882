a: !!str &a [*a]
---
	b: |
  c
