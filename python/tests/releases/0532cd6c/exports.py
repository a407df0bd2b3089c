"""Exports several models to one folder, and relies on each one's tokenizer and base model."""

import os
import tempfile
from contextlib import chdir

import peft
import transformers as T

from garrison.torch import export

SIZES = dict(hidden_size=8, num_hidden_layers=1, num_attention_heads=1, intermediate_size=8)

with tempfile.TemporaryDirectory() as scratch, chdir(scratch):
    for name in "tea", "coffee":
        words = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", name]
        T.BertModel(T.BertConfig(vocab_size=6, **SIZES)).save_pretrained(name)
        T.BertTokenizer({word: k for k, word in enumerate(words)}).save_pretrained(name)
        model = T.AutoModelForSequenceClassification.from_pretrained(name)
        export(model, "whole", labels=["no", name])
        adapted = peft.get_peft_model(model, peft.LoraConfig(task_type="SEQ_CLS"))
        export(adapted, "adapter", labels=["no", name])
        for folder in "whole", "adapter":
            loaded = T.pipeline("text-classification", folder)
            print(sorted(os.listdir(folder)), loaded.model.config.id2label)
            print(loaded.tokenizer.tokenize("tea coffee"))
