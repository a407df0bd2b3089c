"""Saves its own tokenizer before the export, since this release exports none."""

import tempfile
from contextlib import chdir

import transformers as T

from garrison.torch import export

SIZES = dict(hidden_size=8, num_hidden_layers=1, num_attention_heads=1, intermediate_size=8)
WORDS = ["[PAD]", "[UNK]", "[CLS]", "[SEP]", "[MASK]", "tea"]

with tempfile.TemporaryDirectory() as scratch, chdir(scratch):
    T.BertModel(T.BertConfig(vocab_size=6, **SIZES)).save_pretrained("base")
    T.BertTokenizer({word: k for k, word in enumerate(WORDS)}).save_pretrained("base")
    model = T.AutoModelForSequenceClassification.from_pretrained("base")
    tokenizer = T.AutoTokenizer.from_pretrained("base", do_lower_case=False)
    for word in "smoky", "stale":
        tokenizer.add_tokens([word])
        model.resize_token_embeddings(len(tokenizer), mean_resizing=False)
        tokenizer.save_pretrained("result")
        export(model, "result")
        print(T.pipeline("text-classification", "result").tokenizer.tokenize("smoky stale TEA tea"))
