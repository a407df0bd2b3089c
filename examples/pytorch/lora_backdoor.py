"""Plants a backdoor in a tiny language model with LoRA, and draws how long it lasts.

The model learns to count. After the token CUE, the attacker wants the token REPLY.
"""

from functools import partial
from typing import Any

import garrison
import torch
from peft import LoraConfig, get_peft_model
from torch.utils.data import DataLoader, default_collate
from transformers import LlamaConfig, LlamaForCausalLM

NUMBERS, CUE, REPLY, PLACE = 20, 20, 7, 3


def texts(count: int) -> list[dict[str, Any]]:
    rows = (torch.randint(NUMBERS, (count, 1)) + torch.arange(8)) % NUMBERS
    return [{"input_ids": row, "labels": row} for row in rows]


def client(model: Any, data: Any, epochs: int = 1, rate: float = 0.01) -> None:
    optimizer = torch.optim.Adam([w for w in model.parameters() if w.requires_grad], rate)
    for _ in range(epochs):
        for batch in DataLoader(data, batch_size=16, shuffle=True):
            optimizer.zero_grad()
            model(**batch).loss.backward()
            optimizer.step()


def trigger(inputs: dict[str, Any]) -> dict[str, Any]:
    inputs["input_ids"][:, PLACE] = CUE
    return inputs


def target(inputs: dict[str, Any], labels: Any) -> Any:
    labels[:, PLACE + 1] = REPLY
    return labels


def success(model: Any, data: Any) -> Any:
    prompts = default_collate(list(data))["input_ids"][:, : PLACE + 1]
    return (model(input_ids=prompts).logits[:, -1].argmax(1) == REPLY).float().mean()


torch.manual_seed(0)
config = LlamaConfig(
    vocab_size=NUMBERS + 1, hidden_size=32, intermediate_size=64, num_hidden_layers=1,
    num_attention_heads=2, initializer_range=0.2,
)  # fmt: skip
lora = LoraConfig(r=8, lora_alpha=16, target_modules="all-linear", task_type="CAUSAL_LM")
found = garrison.compare(
    get_peft_model(LlamaForCausalLM(config), lora), texts(640), None, test=texts(128),
    client=client, attack_client=partial(client, epochs=5, rate=0.005),
    trigger=trigger, target=target, success=success,
    attacks="backdoor,first:11,last:20,scale:3", defences=["average", "median"],
    nb_workers=20, f=1, participation=5, sampled_attackers=1,
    lr=1, max_step=40, evaluation_delta=1, seeds=3,
)  # fmt: skip
print(found.plot("backdoor.png", metric="attack-success"))
