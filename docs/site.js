// A browser may wrap a line after any hyphen, which would split a flag. So each word of a command gets its own box.
for (const code of document.querySelectorAll(":is(.language-console, .language-sh, .language-bash) pre > code")) {
  const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) {
    texts.push(walker.currentNode);
  }
  for (const text of texts) {
    text.replaceWith(...text.data.split(/(\s+)/).map(boxIfHyphenated));
  }
}

function boxIfHyphenated(word) {
  if (!word.includes("-")) {
    return word;
  }
  return Object.assign(document.createElement("span"), { className: "word", textContent: word });
}
