import type { Block, Files, Problem } from "../contract.ts"
import { directoryOf, fileAt, resolve } from "../paths.ts"
import type { Page } from "./index-file.ts"
import { readPage } from "./text.ts"

const charactersMax = 100_000

interface PageText {
  readonly blocks: readonly Block[]
  /** The paths of its local images. */
  readonly images: readonly string[]
  readonly problems: readonly Problem[]
}

export function textOfPage(files: Files, { text: file, title }: Page): PageText {
  const source = fileAt(files, file) ?? ""
  const refused = (message: string): PageText => ({
    blocks: [],
    images: [],
    problems: [{ file, line: 1, field: "", message }],
  })
  if (source.length > charactersMax) return refused(`a page can have at most ${charactersMax} characters`)
  const images: string[] = []
  const imageAt = (address: string): string | undefined => {
    // Katacoda serves a lab's assets under /USER/scenarios/LAB/assets/.
    const name = address.replace(/^\/.*\/(?=assets\/)|[?#].*/g, "").replaceAll("%20", " ")
    const [beside, inRoot] = [resolve(directoryOf(file), name), resolve(".", name)]
    const path = !Object.hasOwn(files, beside) && Object.hasOwn(files, inRoot) ? inRoot : beside
    images.push(path)
    return fileAt(files, path)?.startsWith("data:image/") ? files[path] : undefined
  }
  try {
    const blocks = readPage(source, imageAt)
    const heading: Block[] = title === "" || blocks[0]?.type === "heading" ? [] : [{ type: "heading", words: [title] }]
    return { blocks: [...heading, ...blocks], images, problems: [] }
  } catch (error) {
    if (error instanceof RangeError) return refused("lists and quotes are nested too deeply")
    throw error
  }
}
