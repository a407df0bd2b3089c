# The tables of bin/reproduce recommendation. Reads a line SETTING/DEFENCE for each finished red team in the folder
# `results`, and writes their folders to the file `order`, the best defence first.
BEGIN {
  FS = "\t"
  split("iid skewed rare hospitals", settings, " ")
}

function percent(share) { return int(100 * share + 0.5) }

function folder(setting, defence) {
  gsub(/ /, "+", defence)
  return results "/" setting "/" defence
}

# Of the means over the seeds of a column: the one without an attack, and the least one under an attack.
# A run that diverged has an empty cell or 0, and counts as 0.
function read_scores(key, file, column,    line, cell, sum, runs, attack, mean) {
  getline line <file
  while ((getline line <file) > 0) {
    split(line, cell, ",")
    sum[cell[1]] += cell[column]
    runs[cell[1]]++
    if (cell[6] != "") constant[setting] = cell[6]
  }
  close(file)
  for (attack in runs) {
    mean = sum[attack] / runs[attack]
    if (attack == "none") clean[key, column] = mean
    else if (!((key, column) in worst) || mean < worst[key, column]) worst[key, column] = mean
  }
}

# The mean success of the most successful backdoor
function read_backdoor(key, file,    line, cell, sum, runs, attack, most) {
  while ((getline line <file) > 0) {
    split(line, cell, ",")
    if (cell[1] ~ /^((hidden-)?backdoor|chosen-.*)$/ && cell[3] != "") { sum[cell[1]] += cell[3]; runs[cell[1]]++ }
  }
  close(file)
  most = -1
  for (attack in runs) if (sum[attack] / runs[attack] > most) most = sum[attack] / runs[attack]
  backdoor[key] = most < 0 ? "–" : percent(most)
}

function pair(key, column) {
  return (key, column) in clean ? percent(clean[key, column]) " / " percent(worst[key, column]) : "–"
}

{
  setting = substr($1, 1, index($1, "/") - 1)
  defence = substr($1, length(setting) + 2)
  if (!(defence in total)) defences[++count] = defence
  scores = folder(setting, defence) "/redteam-scores.csv"
  # The accuracy, the worst class's recall, and the worst site's accuracy
  read_scores($1, scores, 5)
  read_scores($1, scores, 9)
  read_scores($1, scores, 11)
  read_backdoor($1, folder(setting, defence) "/redteam-details.csv")
  total[defence] += worst[$1, 5]
}

END {
  for (i = 2; i <= count; i++) {
    for (j = i; j > 1 && total[defences[j]] > total[defences[j - 1]]; j--) {
      defence = defences[j]; defences[j] = defences[j - 1]; defences[j - 1] = defence
    }
  }
  print "Accuracy, without an attack / under the worst one:\n"
  print "| defence | iid | skewed | rare | hospitals |\n|---|---|---|---|---|"
  for (i = 1; i <= count; i++) {
    printf "| `%s` |", defences[i]
    for (s = 1; s <= 4; s++) {
      key = settings[s] "/" defences[i]
      printf " %s |", pair(key, 5)
      if (key in backdoor) print folder(settings[s], defences[i]) >order
    }
    print ""
  }
  printf "| a constant answer |"
  for (s = 1; s <= 4; s++) printf " %s |", settings[s] in constant ? percent(constant[settings[s]]) : "–"
  print ""
  print "\nWho loses most, likewise, and the backdoor's success:\n"
  print "| defence | skewed: worst digit's recall | rare: recall of spam | worst hospital | backdoor: iid | skewed |"
  print "|---|---|---|---|---|---|"
  for (i = 1; i <= count; i++) {
    defence = defences[i]
    printf "| `%s` | %s | %s | %s | %s | %s |\n", defence, pair("skewed/" defence, 9), pair("rare/" defence, 9),
      pair("hospitals/" defence, 11), backdoor["iid/" defence], backdoor["skewed/" defence]
  }
}
