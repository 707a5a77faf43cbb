import { unreachable } from "../../core/base/assert.ts"
import { success, type Result } from "../../core/base/result.ts"
import { parseSaved, readSaved } from "../../world/cluster/recording/read.ts"
import { decodeLink, type LinkContents } from "./link.ts"
import type { Saved } from "../../core/sim/recording.ts"
import type { Source } from "../protocol/time.ts"

/** Reads a saved session, file or link, or returns a message that explains why it cannot be opened. */
export async function readSource(source: Source): Promise<Result<LinkContents>> {
  switch (source.type) {
    case "saved":
      return withoutView(readSaved(source.saved))
    case "file":
      return withoutView(parseSaved(source.text))
    case "link":
      return decodeLink(source.link)
    default:
      return unreachable(source)
  }
}

const withoutView = (read: Result<Saved>): Result<LinkContents> =>
  read.ok ? success({ saved: read.value, view: {} }) : read
