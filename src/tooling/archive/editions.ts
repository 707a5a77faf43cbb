// The templates of the built-in tasks and incidents, in any edition. The installed CLI uses this module too.
import { join } from "node:path"
import { assert } from "../../core/base/assert.ts"
import { latestEdition, type TemplateKind, type Templates } from "../../teaching/practice/editions.ts"
import { filesIn } from "../site/course.ts"
import { lessonsDirectory } from "./lessons.ts"
import { readArchive } from "./store.ts"

export function builtinTemplates(kind: TemplateKind, edition: number): Templates {
  if (edition === latestEdition) return filesIn(join(lessonsDirectory, "practice", kind))
  const released = readArchive("practice").find(({ content }) => content.edition === edition)
  assert(released, `edition ${edition} is archived`)
  return released.content[kind]
}
