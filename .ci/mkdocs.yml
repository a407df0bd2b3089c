# The manual as a site with search. .ci/site builds it.
site_name: Garrison
docs_dir: pages
use_directory_urls: false
theme:
  # No page asks another host for anything
  font: false
  features: [content.code.copy, navigation.footer, navigation.sections, search.highlight]
extra_css: [docs/site.css]
extra_javascript: [docs/site.js]
plugins: [search]
markdown_extensions:
  - tables
  - pymdownx.highlight: {pygments_lang_class: true}
  - pymdownx.superfences
  - toc:
      permalink: true
      # The anchors that GitHub makes
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
validation:
  links: {not_found: warn, anchors: warn}
nav:
  - Garrison: README.md
  - Start:
      - docs/README.md
      - docs/install.md
      - docs/gpus.md
      - docs/tutorial.md
      - docs/concepts.md
  - Guides:
      - Defences:
          - docs/defences.md
          - docs/sweeps.md
          - docs/simulation.md
          - docs/clients.md
          - docs/grids.md
          - docs/plugins.md
          - docs/graphs.md
          - docs/rows.md
          - docs/embedding.md
      - Your machines:
          - docs/clusters.md
          - docs/shards.md
          - docs/schedulers.md
          - docs/peer-to-peer.md
          - docs/spark.md
      - Your data:
          - docs/training.md
          - docs/data.md
          - docs/tables.md
          - docs/sources.md
          - docs/scores.md
          - docs/modes.md
      - Federations:
          - docs/sites.md
          - docs/members.md
          - docs/operating.md
          - docs/privacy.md
          - docs/certified.md
          - docs/python.md
          - docs/existing-code.md
          - docs/fine-tuning.md
  - Evidence:
      - docs/leaderboard.md
      - docs/results.md
      - docs/performance.md
      - docs/reproductions.md
      - docs/security.md
  - Reference:
      - By topic:
          - docs/reference/defence.md
          - docs/reference/sweeps.md
          - docs/reference/simulation.md
          - docs/reference/plugins.md
          - docs/reference/clusters.md
          - docs/reference/spark.md
          - docs/reference/performance.md
          - docs/reference/training.md
          - docs/reference/predicting.md
          - docs/reference/tables.md
          - docs/reference/sources.md
          - docs/reference/scores.md
          - docs/reference/modes.md
          - docs/reference/sites.md
          - docs/reference/privacy.md
          - docs/reference/votes.md
          - docs/reference/python.md
      - docs/rules.md
      - docs/attacks.md
      - docs/catalogue.md
      - docs/options.md
      - docs/outputs.md
      - docs/python-reference.md
      - docs/other-systems.md
      - docs/protocol.md
      - docs/architecture.md
      - docs/upgrading.md
      - CHANGELOG.md
      - SECURITY.md
      - CONTRIBUTING.md
      - release/README.md
