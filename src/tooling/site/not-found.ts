// The page for an address that a site does not have. The installed CLI uses this module too.
import { introductionText as text } from "../../messages/manual.ts"
import { staticDocument } from "../manual/document.ts"
import type { SiteFiles } from "./files.ts"
import { withoutSection, type Root } from "./header.ts"
import { sitePreview, startLink } from "./introduction.ts"

export function notFoundPage(site: SiteFiles, root: Root): string {
  const parts = [`<h1>${text.notFound}</h1>`, `<p>${text.notFoundAdvice}</p>`, startLink(root)]
  const html = staticDocument({
    root,
    title: text.notFound,
    preview: sitePreview,
    body: `<main id="main-text"><article>${parts.join("\n")}</article></main>`,
  })
  return site.has("answers/index.html") ? html : withoutSection(html, "answers")
}
