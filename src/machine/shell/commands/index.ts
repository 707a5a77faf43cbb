// The commands shared by the learner's machine (the laptop), the nodes and containers.
import { dd } from "./dd.ts"
import { du } from "./du.ts"
import { gzipCommands } from "./gzip.ts"
import { hexdump, od, strings } from "./hexdump.ts"
import { echo, printf } from "./printf.ts"
import { awk } from "./awk/awk.ts"
import { base64 } from "./base64.ts"
import { printenv, sleep } from "./clock.ts"
import { cmp } from "./cmp.ts"
import { done, failed, type Command, type CommandExit } from "./contract.ts"
import { cut, tr } from "./cut-tr.ts"
import { date } from "./date.ts"
import { diff } from "./diff.ts"
import { fileCommands } from "./files.ts"
import { commandOfFilter, type FilterCommand } from "./filter.ts"
import { find } from "./find.ts"
import { grep, grepCommand } from "./grep.ts"
import { head, tail, tailCommand } from "./head-tail.ts"
import { install } from "./install.ts"
import { jq } from "./jq/jq.ts"
import { env, nohup, shell, timeout, xargs, yes } from "./launchers.ts"
import { withOptions, type OptionSpec } from "./options.ts"
import { sed, sedCommand } from "./sed/sed.ts"
import { sort, uniq } from "./sort.ts"
import { tar } from "./tar.ts"
import { tee } from "./tee.ts"
import { test } from "./test.ts"
import { column, envsubst, textCommands } from "./text.ts"
import { cat, fold, rev, tac, wc } from "./wc.ts"
import { yq } from "./yq/yq.ts"
import { basename, dirname, expr, seq } from "./words.ts"

export { feed, type FilterSetup } from "./filter.ts"

/**
 * Wraps a command so that options not listed in `spec` are rejected. The listed ones are passed to it as separate
 * words, in their short form.
 */
const checked = <Ctx, Result>(
  name: string,
  spec: OptionSpec,
  command: (args: readonly string[], ctx: Ctx) => Result,
): ((args: readonly string[], ctx: Ctx) => Result | CommandExit) =>
  withOptions(name, spec, ({ given, rest }, ctx: Ctx) => {
    const options = given.flatMap(([letter, value]) => (value === undefined ? [`-${letter}`] : [`-${letter}`, value]))
    return command([...options, ...(rest.some((word) => /^-./.test(word)) ? ["--"] : []), ...rest], ctx)
  })

const sortNames = {
  "numeric-sort": "n",
  reverse: "r",
  unique: "u",
  key: "k",
  "field-separator": "t",
  "version-sort": "V",
  "human-numeric-sort": "h",
  "ignore-case": "f",
  stable: "s",
}

/** Commands that read line by line. */
export const filters: Readonly<Record<string, FilterCommand>> = {
  awk,
  base64: checked(
    "base64",
    { flags: "dDi", valued: "w", long: { decode: "d", wrap: "w", "ignore-garbage": "i" } },
    base64,
  ),
  cat,
  cut: checked(
    "cut",
    { flags: "s", valued: "dfcb", long: { delimiter: "d", fields: "f", characters: "c", bytes: "b" } },
    cut,
  ),
  fold,
  grep,
  head,
  rev: checked("rev", {}, rev),
  sed,
  sort: checked("sort", { flags: "nrughVfs", valued: "kt", long: sortNames }, sort),
  tac: checked("tac", {}, tac),
  tail,
  tr: checked(
    "tr",
    { flags: "dscC", long: { delete: "d", "squeeze-repeats": "s", complement: "c" }, leading: true },
    tr,
  ),
  uniq: checked("uniq", { flags: "cdui", long: { count: "c", repeated: "d", unique: "u", "ignore-case": "i" } }, uniq),
  wc: checked("wc", { flags: "lwcm", long: { lines: "l", words: "w", bytes: "c", chars: "m" } }, wc),
  egrep: (args, ctx) => grep(["-E", ...args], ctx),
  fgrep: (args, ctx) => grep(["-F", ...args], ctx),
  // `less` and `more` print everything, as they do into a pipe, because the terminal has its own scrolling.
  less: checked("less", {}, cat),
  pager: checked("pager", {}, cat),
  more: checked("more", {}, cat),
}

/** The BusyBox commands, which every machine and every image with a shell has. */
export const commonCommands: Readonly<Record<string, Command>> = {
  ...Object.fromEntries(Object.entries(filters).map(([name, read]) => [name, commandOfFilter(name, read)])),
  ...fileCommands,
  ...textCommands,
  ...gzipCommands,
  dd,
  du,
  hexdump,
  strings,
  od,
  grep: grepCommand,
  egrep: (args, ctx) => grepCommand(["-E", ...args], ctx),
  fgrep: (args, ctx) => grepCommand(["-F", ...args], ctx),
  sed: sedCommand,
  tail: tailCommand,
  basename: checked("basename", {}, basename),
  cmp,
  date,
  diff,
  dirname: checked("dirname", {}, dirname),
  echo,
  env,
  expr,
  find,
  install,
  nohup,
  printenv: checked("printenv", {}, printenv),
  printf,
  seq,
  sleep,
  tar,
  tee,
  test,
  timeout,
  xargs,
  yes,
  "[": (args, ctx) => (args.at(-1) === "]" ? test(args.slice(0, -1), ctx) : failed("[", "missing `]'", 2)),
  sh: shell("sh"),
  ash: shell("ash"),
  bash: shell("bash"),
  true: () => done(0),
  ":": () => done(0),
  false: () => done(1),
  sync: () => done(0),
}

/** Additional commands that the laptop, the nodes and some images have. */
export const installedCommands: Readonly<Record<string, Command>> = { column, envsubst, jq, yq }
