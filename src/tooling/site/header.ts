// The site's header and link previews, as HTML. The installed CLI uses this module too.
import { escapeHtml } from "../../core/base/html.ts"
import { course } from "../../messages/course.ts"
import { app } from "../../messages/page.ts"
import { logoCircles, sections, type SectionName } from "../../messages/site.ts"

/** The address of the site's root, as HTML. It is usually relative, such as `../`. */
export type Root = `${string}/`

const attributesOf = (values: object): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}="${value}"`)
    .join(" ")

const logo = `<svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">${logoCircles.map((circle) => `<circle ${attributesOf(circle)}/>`).join("")}</svg>`

/** The same as ui/app/layout/site-header.tsx draws. */
export function headerHtml(root: Root, current?: SectionName): string {
  const links = sections.map(
    ({ name, address, english }) =>
      `<a data-section="${name}" href="${root}${address}"${name === current ? ' aria-current="true"' : ""}>${english}</a>`,
  )
  return `<header class="site-header">
<div class="site-name">${logo}<div><strong translate="no">${app.name}</strong><small>${app.tagline}</small></div></div>
<nav class="site-links" aria-label="${course.site}">${links.join("")}</nav>
</header>`
}

/** Removes a page's links to a section that its site lacks: the header's, and a list item with that `data-section`. */
export const withoutSection = (html: string, name: SectionName): string =>
  html.replaceAll(new RegExp(`<(a|li) data-section="${name}".*?</\\1>`, "g"), "")

/** What a search engine or a chat shows for a link. */
export interface Preview {
  readonly description: string
  /** A JPEG, from the site's root. Some services do not show WebP. */
  readonly image: string
}

/** For a page without a picture of its own. */
export const defaultPreviewImage = "previews/lessons/start.jpg"

/** `withAddress` adds og:url and makes the picture's address absolute, once the site's address is known. */
export const previewTags = (root: Root, title: string, { description, image }: Preview): string =>
  `<meta name="description" content="${escapeHtml(description)}" />
<meta property="og:type" content="website" />
<meta property="og:site_name" content="${app.name}" />
<meta property="og:title" content="${escapeHtml(title)}" />
<meta property="og:description" content="${escapeHtml(description)}" />
<meta property="og:image" content="${root}${escapeHtml(image)}" />
<meta name="twitter:card" content="summary_large_image" />`
