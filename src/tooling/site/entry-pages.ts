// Completes index.html and frame.html, in a build and in the development server.
import { introductionText } from "../../messages/manual.ts"
import { policies, whileDeveloping, withPolicy, type Policy } from "../../worker/protocol/content-policy.ts"
import { styleSheetTags } from "../manual/document.ts"
import { headerHtml, previewTags } from "./header.ts"
import { firstPageIntroduction, sitePreview } from "./introduction.ts"

/** Other pages, which are those of the tests, stay as they are. */
export function entryPage(path: string, html: string, isDeveloping: boolean): string {
  const secured = (page: string, policy: Policy): string =>
    withPolicy(page, isDeveloping ? whileDeveloping(policy) : policy)
  if (path === "/index.html") return secured(withIntroduction(html), policies.page)
  return path === "/frame.html" ? secured(html, policies.frame) : html
}

/** Adds what a chat shows for a link, and what a browser shows without JavaScript. Only then does it load the styles. */
function withIntroduction(html: string): string {
  const page = `${styleSheetTags("./")}\n${headerHtml("./")}\n<main>${firstPageIntroduction}</main>`
  return html
    .replace("</title>", (end) => `${end}\n${previewTags("./", introductionText.title, sitePreview)}`)
    .replace("<noscript>", (start) => start + page)
}
