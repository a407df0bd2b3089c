# The manual as a site with search. .ci/site builds it.
site_name: Garrison
docs_dir: pages
use_directory_urls: false
theme:
  # No page asks another host for anything
  font: false
  features: [content.code.copy, navigation.footer, navigation.sections, search.highlight]
extra_css: [docs/site.css]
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
  - Tutorial:
      - docs/install.md
      - docs/tutorial.md
  - Guides:
      - Training:
          - docs/running.md
          - docs/data.md
          - docs/tables.md
          - docs/text.md
          - docs/sources.md
          - docs/scores.md
          - docs/modes.md
      - Your machines:
          - docs/clusters.md
          - docs/shards.md
          - docs/spark.md
          - docs/schedulers.md
          - docs/peer-to-peer.md
      - Defences:
          - docs/defences.md
          - docs/sweeps.md
          - docs/simulation.md
          - docs/certified.md
          - docs/plugins.md
          - docs/plugin-checks.md
          - docs/graphs.md
          - docs/embedding.md
      - Federations:
          - docs/sites.md
          - docs/members.md
          - docs/operating.md
          - docs/privacy.md
          - docs/python.md
          - docs/existing-code.md
          - docs/fine-tuning.md
  - Explanation:
      - docs/concepts.md
      - docs/security.md
      - docs/performance.md
      - docs/reproductions.md
      - docs/architecture.md
  - Reference:
      - docs/rules.md
      - docs/attacks.md
      - docs/catalogue.md
      - docs/options.md
      - docs/outputs.md
      - docs/thresholds.md
      - docs/python-reference.md
      - docs/protocol.md
      - docs/compatibility.md
      - docs/upgrading.md
      - CHANGELOG.md
      - SECURITY.md
      - CONTRIBUTING.md
