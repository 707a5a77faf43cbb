// Turns a simulated response into HTML that refers to nothing outside itself.
import createDomPurify from "dompurify"
import { base64OfBytes } from "../../../core/base/base64.ts"
import { fileBytesOf } from "../../../core/base/binary-text.ts"
import { escapeHtml } from "../../../core/base/html.ts"
import { cssReference, resolveUrl } from "../../../core/base/url.ts"
import type { Page, Resource } from "../../../worker/protocol/browser.ts"

export interface SafePage {
  readonly html: string
  /** What the page has that the pane leaves out. */
  readonly omitted: readonly ("scripts" | "embedded")[]
}

/** A page can use one resource many times, so the total is limited again. */
const inlinedLengthMax = 8_000_000
const importDepthMax = 3

const dataUrl = ({ contentType, body }: Pick<Resource, "contentType" | "body">): string =>
  `data:${/^[\w.+/-]+$/.test(contentType) ? contentType : ""};base64,${base64OfBytes(fileBytesOf(body))}`

/** Replaces references by the resources that the simulated browser has loaded. */
class Inliner {
  readonly #resources: readonly Resource[]
  #lengthLeft = inlinedLengthMax

  constructor(resources: readonly Resource[]) {
    this.#resources = resources
  }

  #take(base: string, reference: string): Resource | undefined {
    const url = resolveUrl(base, reference)
    const resource = this.#resources.find((each) => each.url === url && each.result === 200)
    this.#lengthLeft -= resource?.body.length ?? 0
    return this.#lengthLeft < 0 ? undefined : resource
  }

  /** An image that is missing becomes an empty one, which shows as broken. */
  image(base: string, reference: string): string {
    if (reference.startsWith("data:")) return reference
    return dataUrl(this.#take(base, reference) ?? { contentType: "image/png", body: "" })
  }

  styleSheet(base: string, reference: string, depth = 0): string {
    const resource = depth > importDepthMax ? undefined : this.#take(base, reference)
    return resource?.contentType === "text/css" ? this.css(resource.url, resource.body, depth) : ""
  }

  css(base: string, text: string, depth = 0): string {
    const imports: string[] = []
    const rules = text.replaceAll(
      /@import\s*(?:url\(\s*)?["']?([^\s"'();]{1,2000})[^;\n]{0,200};?/gi,
      (_, reference: string) => {
        imports.push(this.styleSheet(base, reference, depth + 1))
        return ""
      },
    )
    const inlined = rules.replaceAll(cssReference, (all, quoted?: string, bare?: string) => {
      const reference = quoted ?? bare ?? ""
      return /^(#|data:)/.test(reference) ? all : `url(${this.image(base, reference)})`
    })
    return imports.join("\n") + inlined
  }
}

/** The attributes that name where a link or a form leads. The frame's script reads `data-link` instead. */
const linkAttributes = { a: "href", form: "action", button: "formaction", input: "formaction" }

function inline(parsed: Document, { visit: { url }, resources }: Page): void {
  const inliner = new Inliner(resources)
  // The sanitizer drops a style element whose text looks like markup.
  const escaped = (css: string): string => css.replaceAll(/<(?=[/\w!])/g, "\\3c ")
  for (const style of parsed.querySelectorAll("style")) style.textContent = escaped(inliner.css(url, style.textContent))
  for (const element of parsed.querySelectorAll("[style]"))
    element.setAttribute("style", inliner.css(url, element.getAttribute("style") ?? ""))
  for (const link of parsed.querySelectorAll("link[rel~=stylesheet i]")) {
    const style = parsed.createElement("style")
    style.media = link.getAttribute("media") ?? ""
    style.textContent = escaped(inliner.styleSheet(url, link.getAttribute("href") ?? ""))
    link.replaceWith(style)
  }
  for (const image of parsed.querySelectorAll("img[src]"))
    image.setAttribute("src", inliner.image(url, image.getAttribute("src") ?? ""))
  for (const [tag, attribute] of Object.entries(linkAttributes))
    for (const element of parsed.querySelectorAll(`${tag}[${attribute}]`)) {
      element.setAttribute("data-link", element.getAttribute(attribute) ?? "")
      element.removeAttribute(attribute)
    }
  for (const fallback of parsed.querySelectorAll("noscript")) fallback.replaceWith(...fallback.childNodes)
}

const purifier = createDomPurify()
purifier.addHook("uponSanitizeAttribute", ({ nodeName }, attribute) => {
  const { attrName, attrValue } = attribute
  if (attrName === "src") attribute.keepAttr = attrValue.startsWith("data:")
  else if (attrName.endsWith("href")) attribute.keepAttr = attrValue.startsWith("#") && !/^a$/i.test(nodeName)
})

const sanitize = (html: string): string =>
  purifier.sanitize(html, {
    WHOLE_DOCUMENT: true,
    // Form fields may have any name. They can shadow only the properties of the frame's own document.
    SANITIZE_DOM: false,
    ADD_ATTR: ["form", "formmethod", "formnovalidate"],
    FORBID_TAGS: ["area", "audio", "source", "template", "track", "video"],
    FORBID_ATTR: ["action", "autofocus", "background", "poster", "srcset"],
  })

const asText = (text: string): SafePage => ({
  html: `<pre style="white-space: pre-wrap; overflow-wrap: anywhere">${escapeHtml(text)}</pre>`,
  omitted: [],
})

/** A refreshing pane gets the same few pages in turn, one from each Pod. The newest is last. */
const recent: { readonly page: Page; readonly safe: SafePage }[] = []
const recentMax = 8

type Content = Pick<Resource, "contentType" | "body">
const hasSameContent = (a: Content, b: Content): boolean => a.contentType === b.contentType && a.body === b.body

const looksTheSame = (a: Page, b: Page): boolean =>
  a.visit.url === b.visit.url &&
  hasSameContent(a, b) &&
  a.resources.length === b.resources.length &&
  a.resources.every((resource, i) => {
    const other = b.resources[i]
    return other?.url === resource.url && other.result === resource.result && hasSameContent(resource, other)
  })

export function safePage(page: Page): SafePage {
  const known = recent.find((each) => looksTheSame(each.page, page))
  if (known) return known.safe
  const safe = madeSafe(page)
  if (recent.push({ page, safe }) > recentMax) recent.shift()
  return safe
}

function madeSafe(page: Page): SafePage {
  const { contentType, body } = page
  if (contentType.startsWith("image/"))
    return { html: `<img alt="" style="max-width: 100%" src="${dataUrl(page)}">`, omitted: [] }
  if (contentType !== "text/html") return asText(body)
  try {
    // A document from DOMParser loads nothing and runs nothing.
    const parsed = new DOMParser().parseFromString(body, "text/html")
    const hasScripts = parsed.querySelector("script") !== null || /\son[a-z]{3,20}=["']/i.test(body)
    const embeds = parsed.querySelector("iframe, frame, object, embed, video, audio, meta[http-equiv=refresh i]")
    inline(parsed, page)
    return {
      html: sanitize(parsed.documentElement.outerHTML),
      omitted: [...(hasScripts ? (["scripts"] as const) : []), ...(embeds ? (["embedded"] as const) : [])],
    }
  } catch {
    // An element's name has shadowed a method of the document or of a form.
    return asText(body)
  }
}
