import { expect, test } from "vitest"
import { rulesForInlineStyles, withoutInlineStyles } from "./inline-styles.ts"

test("each style attribute becomes a data attribute, and each distinct style a rule", () => {
  const html = '<a style="top:0" id="a"><b style="left:0"><i style="top:0">'
  expect(withoutInlineStyles(html)).toBe('<a data-style="top:0" id="a"><b data-style="left:0"><i data-style="top:0">')
  expect(rulesForInlineStyles(html)).toBe('[data-style="top:0"] { top:0 }\n[data-style="left:0"] { left:0 }\n')
})
