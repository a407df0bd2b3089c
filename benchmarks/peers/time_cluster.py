"""time_cluster.py MODEL N F BATCH STEPS NODES RANK [INTERFACE]: one process of a parameter server in plain torch.distributed.

Gloo carries the vectors without encryption, by default on loopback. The last rank is the server. It prints
the milliseconds of a step in the second half of the run, and writes when each step ended to ends.json.
All ranks need the same working folder.
"""

import json
import os
import sys
import time
from pathlib import Path

import torch
from time_steps import EXAMPLES, build
from torch import distributed, nn
from torch_defences import multi_krum


def serve(parameters: torch.Tensor, n: int, f: int, steps: int, nodes: int) -> None:
    rows = torch.empty(n, len(parameters))
    aggregate, blocks = multi_krum(n, f, len(parameters)), rows.chunk(nodes)
    ends = []
    for _ in range(steps):
        sends = [distributed.isend(parameters, node) for node in range(nodes)]
        receives = [distributed.irecv(block, node) for node, block in enumerate(blocks)]
        for transfer in sends + receives:
            assert transfer
            transfer.wait()
        parameters.sub_(aggregate(rows), alpha=0.01)
        ends.append(time.perf_counter())
    Path("ends.json").write_text(json.dumps(ends))
    print("ms", 1000 * (ends[-1] - ends[-1 - steps // 2]) / (steps // 2))


def main() -> None:
    n, f, batch, steps, nodes, rank = map(int, sys.argv[2:8])
    os.environ["GLOO_SOCKET_IFNAME"] = sys.argv[8] if sys.argv[8:] else "lo"
    # A rendezvous over TCP would listen on all interfaces
    distributed.init_process_group("gloo", Path("rendezvous").absolute().as_uri(), world_size=nodes + 1, rank=rank)
    net, shape = build(sys.argv[1])
    weights = list(net.parameters())
    parameters = nn.utils.parameters_to_vector(weights).detach()
    # The weights become views of the vector, so receiving it updates them
    nn.utils.vector_to_parameters(parameters, weights)
    if rank == nodes:
        serve(parameters, n, f, steps, nodes)
    else:
        images, labels = torch.rand(EXAMPLES, *shape), torch.randint(10, (EXAMPLES,))
        block = torch.empty(n // nodes, len(parameters))
        for _ in range(steps):
            distributed.recv(parameters, nodes)
            for row, picked in zip(block, torch.randint(EXAMPLES, (len(block), batch))):
                loss = nn.functional.cross_entropy(net(images[picked]), labels[picked])
                torch.cat([part.flatten() for part in torch.autograd.grad(loss, weights)], out=row)
            distributed.send(block, nodes)
    distributed.barrier()
    distributed.destroy_process_group()


if __name__ == "__main__":
    main()
