import { text } from "./scalars.ts"
import type { Shape } from "./shape.ts"

/** A link to a page on the web. */
export const linkShape: Shape<string, string> = text({ max: 300, pattern: /^https:\/\/\S+$/, like: "an https:// URL" })
