# The manual. `mkdocs build` writes it to build/site, and `scenarios/setup.sh --docs` installs what that needs.
# It must build with Material 8.2 (Debian 12) and 9.6 (Debian 13), work from file://, and make no network request.
site_name: etcdlab
site_description: Predict the latency, throughput and failover time of an etcd cluster
site_dir: build/site
strict: true
use_directory_urls: false # a folder has no index page on file://
hooks: [docs/theme/hooks.py]

theme:
  name: material
  custom_dir: docs/theme
  font: false # would be loaded from Google
  favicon: assets/icon.svg
  logo: assets/icon.svg
  palette:
    scheme: default
    primary: indigo
    accent: indigo
  features:
    - content.code.copy
    - navigation.footer
    - toc.integrate # leaves room for output of 100 columns
extra_css: [assets/manual.css]

markdown_extensions:
  - admonition
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      toc_depth: 3
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } } # the anchors that GitHub makes

extra:
  generator: false
  # A search for one of these words lists this page first. Many pages use the same words.
  keywords:
    getting-started/installation.md: install installation
    getting-started/tutorial.md: tutorial
    guides/latency-and-capacity.md: latency p99 throughput saturation capacity
    guides/leader-failover.md: failover
    guides/quorum-loss.md: quorum disaster recovery
    guides/disks-and-cpu.md: fsync WAL CPU
    guides/shared-lines.md: bufferbloat bandwidth
    guides/choose-regions.md: RTT multi-region
    guides/python.md: Python
    developers/ns3-module.md: ns-3

nav:
  - Home: index.md
  - Getting started:
      - getting-started/installation.md
      - getting-started/tutorial.md
      - getting-started/web-app.md
  - Concepts:
      - concepts/scenarios.md
      - concepts/load.md
      - concepts/latency.md
      - concepts/faults.md
      - concepts/comparisons.md
  - Guides:
      - guides/choose-regions.md
      - guides/design-review.md
      - guides/latency-and-capacity.md
      - guides/disks-and-cpu.md
      - guides/load-balancing.md
      - guides/shared-lines.md
      - guides/leader-failover.md
      - guides/quorum-loss.md
      - guides/replace-and-upgrade-members.md
      - guides/import-a-cluster.md
      - guides/kubernetes.md
      - guides/sweeps.md
      - guides/python.md
      - guides/own-idea.md
      - guides/real-etcd.md
      - guides/teaching.md
  - Reference:
      - reference/command-line.md
      - reference/commands.md
      - reference/scenarios.md
      - reference/scenario-keys.md
      - reference/faults.md
      - reference/kubernetes-workloads.md
      - reference/rtt-tables.md
      - reference/plans.md
      - reference/sweep-files.md
      - reference/figures.md
      - reference/labs.md
      - reference/results.md
      - reference/metrics.md
      - reference/review.md
      - reference/advise.md
      - reference/result-keys.md
      - reference/policies.md
      - reference/ns3-attributes.md
      - reference/limits.md
      - reference/glossary.md
  - Explanation:
      - explanation/etcd-model.md
      - explanation/network-model.md
      - explanation/clients-and-proxies.md
      - explanation/kubernetes-model.md
      - explanation/validation.md
      - explanation/validation-data.md
      - explanation/thesis.md
      - explanation/etcd-bugs.md
  - Developers:
      - developers/architecture.md
      - developers/building-and-testing.md
      - developers/extending.md
      - developers/ns3-module.md
      - developers/benchmarks.md
      - developers/compatibility.md
  - Open the web app: etcdlab.html
