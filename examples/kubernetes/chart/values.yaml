# The chart holds no keys. Apply secrets.yaml of bin/deploy --export kubernetes first, for a cluster whose
# id is the release's name and which has as many worker nodes.
image: ""
nodes: 3
# The options of bin/runner. Installed charts resume with these defaults; for a new run, set
# "aggregator" and "learning-rate-args" to null, which selects the recommended defence.
run:
  experiment: digits
  aggregator: multi-krum
  nb-workers: 11
  nb-decl-byz-workers: 2
  learning-rate-args: initial-rate:0.1
  until-step: 300
  checkpoint-dir: run
env: []
resources:
  requests: {cpu: "1", memory: 2Gi, ephemeral-storage: 2Gi}
  limits: {memory: 4Gi}
storage: 10Gi
