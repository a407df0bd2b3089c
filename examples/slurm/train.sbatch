#!/bin/bash
# From Garrison's folder: sbatch examples/slurm/train.sbatch [STEPS [RUNNER'S OPTION...]]
# The first task is the parameter server, every other one a node. The run is in runs/slurm-JOB.
#SBATCH --job-name=garrison --nodes=4 --ntasks-per-node=1 --time=04:00:00
# The job outlives a machine that fails, and is warned two minutes before its time is over
#SBATCH --no-kill --requeue --signal=B:USR1@120 --open-mode=append

steps=${1:-300}
# Requeued jobs resume with these defaults. For a new run, give your own options, with --f and no --aggregator for the recommended defence.
[ $# -gt 1 ] || set -- "$steps" --experiment digits --aggregator multi-krum --nb-workers 11 \
  --nb-decl-byz-workers 2 --learning-rate-args initial-rate:0.1
run=runs/slurm-$SLURM_JOB_ID

"${GARRISON_HOME:-.}/bin/deploy" slurm:0 --require quorum \
  "${@:2}" --until-step "$steps" --checkpoint-dir "$run" &
deploy=$!
warned=
trap 'warned=yes; kill $deploy' USR1
# scancel and preemption: the job must last until the run has saved
trap 'kill $deploy' TERM
while kill -0 $deploy 2>/dev/null; do wait $deploy; done
wait $deploy
status=$?

# A run that SIGTERM has stopped before its last step ends with 143
if [ -n "$warned" ] && [ $status -eq 143 ]; then
  scontrol requeue "$SLURM_JOB_ID"
fi
exit $status
