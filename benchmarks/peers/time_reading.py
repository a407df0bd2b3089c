"""time_reading.py MEGABYTES...: prints the least milliseconds in which PyTorch sums that much memory."""

import sys

import torch
from time_rules import calls_ms


def main() -> None:
    for megabytes in map(int, sys.argv[1:]):
        print("ms", min(calls_ms(torch.ones(megabytes * 250_000).sum, 0.5, 3)), flush=True)


if __name__ == "__main__":
    main()
