import { absolutePath } from "../../../machine/command-kit/paths.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { Failure, flag, type Command } from "../cli.ts"
import type { Location } from "../copy-files.ts"
import { containerNamed } from "../names.ts"
import { onLaptop } from "../operations.ts"

/** A local path that contains a colon must start with a slash or a dot. */
function* locationOf(word: string): NetworkRun<Location> {
  if (word === "") throw new Failure("a path cannot be empty")
  if (word === "-") throw new Failure("copying a tar stream is not simulated: name a file or directory")
  const [, name, path] = /^([^/.:][^:]*):\/?(.*)/s.exec(word) ?? []
  if (name !== undefined) return { container: yield* containerNamed(name), path: `/${path}` }
  const ending = /\/\.?$|^\.$/.exec(word)?.[0].replace(/^\./, "/.") ?? ""
  return { container: undefined, path: (yield* absolutePath(word)) + ending }
}

export const cp: Command = {
  names: ["cp", "container cp"],
  usage: "[CONTAINER:]SRC_PATH [CONTAINER:]DEST_PATH",
  summary: "Copy files between a container and the laptop",
  args: [2, 2],
  // There is no progress display to turn off.
  flags: [flag("quiet,q")],
  *run({ args: [source = "", destination = ""] }) {
    const [from, to] = [yield* locationOf(source), yield* locationOf(destination)]
    if (from.container && to.container) throw new Failure("copying between containers is not supported")
    if (!from.container && !to.container) throw new Failure("must specify at least one container source")
    const problem = yield* onLaptop("copyFiles", from, to)
    if (problem) throw new Failure(problem)
    return 0
  },
}
