"""time_gpu_steps.py MODEL N F BATCH FORM...: prints the milliseconds of a step whose rows stay on the GPU.

A step has worker momentum, Multi-Krum and SGD. The form byzfl is ByzFL's own loop. The others are plain PyTorch:
loop, channels-last or vmap, and with the ending -graph the whole step is replayed as a CUDA graph.
Without a GPU, the processor computes.
"""

import os
import statistics
import sys
from collections.abc import Callable
from functools import partial

import torch
from time_rules import calls_ms
from time_steps import EXAMPLES, build
from torch import nn
from torch.func import functional_call, grad, replace_all_batch_norm_modules_, vmap
from torch.utils.data import DataLoader, TensorDataset
from torch_defences import MOMENTUM, multi_krum

# With a number, or ByzFL would split each batch over all cards
DEVICE = "cuda:0" if torch.cuda.is_available() else "cpu"
RATE = 0.01
BYZFL_MODELS = {"mlp": "fc_mnist", "cnn": "cnn_mnist", "cifar-resnet18": "ResNet18"}
Step = Callable[[], object]


def plain_step(model: str, n: int, f: int, batch: int, form: str) -> Step:
    net, shape = build(model)
    if form == "vmap":
        replace_all_batch_norm_modules_(net)
    net.to(DEVICE, memory_format=torch.channels_last if form == "channels-last" else torch.contiguous_format)
    xs, ys = torch.rand(EXAMPLES, *shape, device=DEVICE), torch.randint(10, (EXAMPLES,), device=DEVICE)
    weights = list(net.parameters())
    sizes = [weight.numel() for weight in weights]
    momenta = torch.zeros(n, sum(sizes), device=DEVICE)
    aggregate = multi_krum(n, f, sum(sizes))
    loss = nn.functional.cross_entropy
    batched = vmap(grad(lambda at, x, y: loss(functional_call(net, at, x), y)), (None, 0, 0))

    def step() -> None:
        picked = torch.randint(EXAMPLES, (n, batch), device=DEVICE)
        if form == "vmap":
            parts = batched({name: value.detach() for name, value in net.named_parameters()}, xs[picked], ys[picked])
            momenta.lerp_(torch.cat([part.reshape(n, -1) for part in parts.values()], 1), 1 - MOMENTUM)
        else:
            for i in range(n):
                parts = torch.autograd.grad(loss(net(xs[picked[i]]), ys[picked[i]]), weights)
                momenta[i].lerp_(torch.cat([part.reshape(-1) for part in parts]), 1 - MOMENTUM)
        with torch.no_grad():
            for weight, part in zip(weights, aggregate(momenta).split(sizes)):
                weight.sub_(part.view(weight.shape), alpha=RATE)

    return step


def byzfl_step(model: str, n: int, f: int, batch: int) -> Step:
    from byzfl import Client, Server

    shape = (3, 32, 32) if model.startswith("cifar") else (1, 28, 28)
    examples = EXAMPLES // batch * batch
    data = TensorDataset(torch.rand(examples, *shape), torch.randint(10, (examples,)))
    common = {
        "model_name": BYZFL_MODELS[model],
        "device": DEVICE,
        "optimizer_name": "SGD",
        "learning_rate": RATE,
        "weight_decay": 0.0,
        "milestones": [],
        "learning_rate_decay": 1.0,
    }
    client = common | {
        "loss_name": "CrossEntropyLoss",
        "LabelFlipping": False,
        "training_dataloader": DataLoader(data, batch, shuffle=True),
        "momentum": MOMENTUM,
        "nb_labels": 10,
        "store_per_client_metrics": False,
    }
    clients = [Client(client) for _ in range(n)]
    rule = {"name": "MultiKrum", "parameters": {"f": f}}
    scored = DataLoader(data, batch)
    server = Server(common | {"validation_loader": scored, "test_loader": scored, "aggregator_info": rule, "pre_agg_list": []})

    def step() -> None:
        state = server.get_dict_parameters()
        for worker in clients:
            worker.set_model_state(state)
            worker.compute_gradients()
        server.update_model_with_gradients([worker.get_flat_gradients_with_momentum() for worker in clients])

    return step


def as_graph(step: Step) -> Step:
    # The kernels must be chosen before the capture, and on another stream
    torch.cuda.synchronize()
    with torch.cuda.stream(torch.cuda.Stream()):
        step()
        step()
    torch.cuda.synchronize()
    graph = torch.cuda.CUDAGraph()
    with torch.cuda.graph(graph):
        step()
    replay: Step = graph.replay
    return replay


def finish(step: Step) -> None:
    step()
    if DEVICE != "cpu":
        torch.cuda.synchronize()


def main() -> None:
    model = sys.argv[1]
    n, f, batch = map(int, sys.argv[2:5])
    torch.backends.cudnn.benchmark = True
    # By default, PyTorch has TF32 for convolutions only. Garrison has it for all products or for none
    tf32 = os.environ["NVIDIA_TF32_OVERRIDE"] != "0"
    torch.backends.cudnn.allow_tf32 = torch.backends.cuda.matmul.allow_tf32 = tf32
    for form in sys.argv[5:]:
        if form.endswith("-graph") and DEVICE == "cpu":
            print("ms null", flush=True)
            continue
        step = byzfl_step(model, n, f, batch) if form == "byzfl" else plain_step(model, n, f, batch, form.removesuffix("-graph"))
        whole = partial(finish, as_graph(step) if form.endswith("-graph") else step)
        calls_ms(whole, 0.5, 2)
        print("ms", statistics.mean(calls_ms(whole, 2, 2)), flush=True)


if __name__ == "__main__":
    main()
