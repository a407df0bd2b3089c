#!/bin/bash
# From Garrison's folder: sbatch --array=1-LINES examples/slurm/sweep.sbatch FILE
# Each line of FILE has the options of one run, with --until-step. Run N is in runs/FILE/N. Submit the same
# again, and finished runs end at once while the others go on.
#SBATCH --job-name=garrison-sweep --time=04:00:00 --requeue --signal=B:USR1@120 --open-mode=append
set -eu
read -r -a options <<<"$(sed -n "${SLURM_ARRAY_TASK_ID}p" "$1")"
exec "${GARRISON_HOME:-.}/bin/runner" "${options[@]}" --checkpoint-dir "runs/${1##*/}/$SLURM_ARRAY_TASK_ID"
