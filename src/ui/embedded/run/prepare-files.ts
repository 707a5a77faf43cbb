import { examples } from "../../tools/editor/examples.ts"
import { resolvePath } from "../../tools/editor/files/paths.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { PageFiles } from "../../../worker/protocol/embed-private.ts"
import { isPageFile, pathFrom, shownDownloads, writeBlock } from "../files.ts"
import type { Shell } from "./shell.ts"
import { run } from "../../cluster/engine/connection.ts"
import { readerFiles } from "../reader-files.ts"
import { world } from "../../cluster/engine/world.ts"

/** The absolute paths of the laptop's unchanged examples. A page may use their names for files of its own. */
const samplePaths = (): readonly string[] =>
  Object.entries(examples).flatMap(([name, text]) => {
    const path = resolvePath(`~/${name}.yaml`) ?? ""
    return world.getState().files.get(path) === text ? [path] : []
  })

/** The files and directories that a command passes with `-f`, as it writes them. */
const manifestArguments = (command: string): readonly string[] =>
  [...command.matchAll(/\s(?:-f|--filename)[\s=]*["']?([^\s"';|&]+)/g)].flatMap(([, list = ""]) => list.split(","))

/** The words of a script, without those that it writes or removes and the text of a here-document. */
function pathsReadBy(script: string): readonly string[] {
  const replaced = new Set([...script.matchAll(/(?:>|\btee|\brm(?: -\w+)?|\s-[oO])\s*(\S+)/g)].map(([, path]) => path))
  return script
    .replace(/(<<.*)[^]*/, "$1")
    .split(/[\s=;|'",<>()]+/)
    .filter((word) => word !== "" && !replaced.has(word))
}

/** Saves the page's files that a command reads. Returns a warning if the page does not have all of one. */
export async function prepareFiles(command: string, files: PageFiles, { session }: Shell): Promise<string | undefined> {
  const absolute = (name: string): string => pathFrom(session.directory, name) ?? ""
  for (const [path, text] of Object.entries(files)) {
    if (text === null) continue
    if (path.includes("://")) {
      shownDownloads.set(path, () => {
        session.printNote(translateMessage("embedded>shown", { name: path.replace(/.*\//, "") }))
        return text
      })
      continue
    }
    const outcome = await writeBlock(path, session.directory, text)
    if (outcome) session.printNote(translateMessage(`embedded>${outcome}`, { path }))
  }
  const provided = Object.keys(files).map(absolute)
  const samples = samplePaths().filter((path) => !provided.includes(path) && !isPageFile(path))
  const scripts = Object.entries(files).flatMap(([path, text]) => (path.endsWith(".sh") && text) || [])
  const script = [command, ...scripts].join("\n")
  const names = manifestArguments(script)
  const alsoRead = samples.filter((path) =>
    names.some((name) => path === absolute(`${name}/${path.split("/").at(-1)}`)),
  )
  if (alsoRead.length > 0) {
    await run(`rm ${alsoRead.join(" ")}`, "", { follow: false })
    session.printNote(translateMessage("embedded>samples"))
  }
  const excerpt = Object.keys(files).find((path) => files[path] === null && !readerFiles.has(absolute(path)))
  const sample = pathsReadBy(script).find((name) => samples.includes(absolute(name)))
  const warning = excerpt
    ? translateMessage("embedded>excerpt", { path: excerpt })
    : sample && translateMessage("embedded>sample", { path: sample })
  if (warning) session.printNote(warning)
  return warning
}
