// Measures a screen as the browser draws it. These functions run in the page, so they can import only types.
import type { selectors } from "./controls.ts"

export interface DrawnText {
  readonly text: string
  readonly pixels: number
  /** Whether it is on a card that the step names. */
  readonly isNamed: boolean
}

/** Something that the learner must see. `obstacle` says why they cannot, and is "" if they can. */
export interface Sighting {
  readonly name: string
  readonly obstacle: string
}

/** What the step's text names, and what there is to see. */
interface Mentions {
  /** Whatever is in code font. */
  readonly names: readonly string[]
  /** The first control that it tells the learner to press. Later ones may appear only then. */
  readonly control: string | undefined
  readonly stageText: string
  readonly controlsInView: readonly string[]
}

export interface Measurements {
  /** From 0 to 1. */
  readonly stageShare: number
  readonly diagramTexts: readonly DrawnText[]
  readonly terminalRows: number
  readonly terminalText: string
  /** How many lines the editor on the stage has room for, if there is one. */
  readonly editorLines: number | undefined
  /** How many of its lines have text. */
  readonly editorLinesUsed: number
  /** Its Apply button, and the line at fault. */
  readonly editorParts: readonly Sighting[]
  readonly messages: readonly Sighting[]
  readonly taskStatement: readonly Sighting[]
  readonly taskControls: readonly Sighting[]
  readonly scrollAreas: number
  readonly cutOffCode: readonly string[]
  /** The panels that are still empty, or wider than their place. */
  readonly unreadablePanels: readonly string[]
  readonly namedCards: readonly Sighting[]
  readonly mentions: Mentions
  /** The controls outside the diagram and the site. */
  readonly controls: readonly string[]
  readonly translatedCode: readonly string[]
  readonly failedRegions: readonly string[]
  readonly scrollsSideways: boolean
}

/** The smallest text that each canvas has drawn since it was last cleared. */
declare const canvasTexts: WeakMap<Element, DrawnText>

/** Runs before the page's scripts, because a canvas does not remember its text. */
export function recordCanvasText(): void {
  Object.assign(globalThis, { canvasTexts: new WeakMap() })
  const { prototype } = CanvasRenderingContext2D
  // oxlint-disable-next-line typescript/unbound-method -- both are called with a context below
  const { fillText, clearRect } = prototype
  prototype.fillText = function (text, ...position): void {
    const pixels = (Number(/([\d.]+)px/.exec(this.font)?.[1]) * this.getTransform().a) / devicePixelRatio
    if (pixels < (canvasTexts.get(this.canvas)?.pixels ?? Infinity))
      canvasTexts.set(this.canvas, { text, pixels, isNamed: false })
    fillText.call(this, text, ...position)
  }
  prototype.clearRect = function (...area): void {
    canvasTexts.delete(this.canvas)
    clearRect.apply(this, area)
  }
}

export function measure(page: typeof selectors): Measurements {
  /** Allows for rounding and borders. */
  const slackPixels = 2
  const linePixels = 18
  const all = (selector: string): Element[] =>
    [...document.querySelectorAll(selector)].filter((element) =>
      element.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
    )
  const nameOf = (element: Element): string =>
    (element.getAttribute("data-testid") ?? element.ariaLabel ?? element.textContent).trim().slice(0, 50)

  /** What the window and the element's ancestors leave of its box. */
  function visibleBox(element: Element): DOMRect {
    const boxes = [element.getBoundingClientRect(), new DOMRect(0, 0, innerWidth, innerHeight)]
    for (let parent = element.parentElement; parent; parent = parent.parentElement)
      if (getComputedStyle(parent).overflow !== "visible") boxes.push(parent.getBoundingClientRect())
    const left = Math.max(...boxes.map((box) => box.left))
    const top = Math.max(...boxes.map((box) => box.top))
    const right = Math.min(...boxes.map((box) => box.right))
    const bottom = Math.min(...boxes.map((box) => box.bottom))
    return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top))
  }

  function isOnScreen(element: Element): boolean {
    const { width, height } = visibleBox(element)
    return width > slackPixels && height > slackPixels
  }

  /** An element with a background that is drawn over this one. A card inside another, like a node's Pod, is not. */
  function coverOf(element: Element): Element | undefined {
    const box = element.getBoundingClientRect()
    const isNestedCard = (other: Element): boolean => {
      const card = other.closest(page.card)?.getBoundingClientRect()
      return (
        !!card && card.left >= box.left && card.right <= box.right && card.top >= box.top && card.bottom <= box.bottom
      )
    }
    const fractions = [0.15, 0.5, 0.85]
    return fractions
      .flatMap((x) => fractions.map((y) => document.elementsFromPoint(box.x + x * box.width, box.y + y * box.height)))
      .flatMap((stack) => stack.slice(0, Math.max(0, stack.indexOf(element))))
      .filter((other) => !element.contains(other) && !isNestedCard(other))
      .find((other) => getComputedStyle(other).backgroundColor !== "rgba(0, 0, 0, 0)")
  }

  function obstacleTo(element: Element): string {
    if (!isOnScreen(element)) return "is out of view"
    const [whole, visible] = [element.getBoundingClientRect(), visibleBox(element)]
    const lostPixels = Math.round(Math.max(whole.width - visible.width, whole.height - visible.height))
    if (lostPixels > slackPixels) return `is clipped by ${lostPixels} px`
    const cover = coverOf(element)
    return cover ? `is covered by "${nameOf(cover)}"` : ""
  }

  const sight = (element: Element): Sighting => ({ name: nameOf(element), obstacle: obstacleTo(element) })

  function scaleOf(element: Element): number {
    if (element instanceof SVGGraphicsElement) {
      const { a, b } = element.getScreenCTM() ?? new DOMMatrix()
      return Math.hypot(a, b)
    }
    const { transform, scale, zoom } = getComputedStyle(element)
    const { a, b } = new DOMMatrix(transform)
    const own = Math.hypot(a, b) * (Number.parseFloat(scale) || 1) * Number(zoom)
    return element.parentElement ? own * scaleOf(element.parentElement) : own
  }

  function textsOf(element: Element): DrawnText[] {
    const onCanvas = canvasTexts.get(element)
    if (onCanvas) return [onCanvas]
    const text = [...element.childNodes]
      .map((node) => (node instanceof Text ? node.data : ""))
      .join("")
      .trim()
    if (text === "" || !isOnScreen(element)) return []
    const pixels = Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element)
    return [{ text, pixels, isNamed: element.closest(page.namedCard) !== null }]
  }

  const scrolls = (element: Element): boolean =>
    element.scrollHeight > element.clientHeight + slackPixels && /auto|scroll/.test(getComputedStyle(element).overflowY)

  const isCutOff = (code: Element): boolean =>
    code.getBoundingClientRect().width > visibleBox(code).width + slackPixels ||
    code.scrollWidth > code.clientWidth + slackPixels ||
    scrolls(code)

  function mentions(): Mentions {
    const toPress = all(`${page.prose} strong`).find(({ previousSibling }) =>
      /\b(press|select|click) $/i.test(previousSibling?.textContent ?? ""),
    )
    const drawn = all(`${page.stage} *`).filter((element) => !element.closest(page.stageWords))
    // A card may shorten its name, but not its id.
    const cards = drawn.filter((element) => element.matches(page.card) && isOnScreen(element))
    return {
      names: all(`${page.prose} code`).map(({ textContent }) => textContent),
      control: toPress?.textContent,
      stageText: [
        ...drawn.flatMap(textsOf).map(({ text }) => text),
        ...drawn.flatMap((field) =>
          field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement ? field.value : [],
        ),
        ...cards.map((card) => card.getAttribute("data-id")?.split("/").at(-1)),
      ].join(" "),
      controlsInView: all(page.control)
        .filter((control) => obstacleTo(control) === "")
        .flatMap(({ textContent, ariaLabel }) => [textContent.trim(), ariaLabel ?? ""]),
    }
  }

  // Hit testing would miss a cover that ignores the pointer.
  const hitEverything = document.head.appendChild(document.createElement("style"))
  hitEverything.textContent = "* { pointer-events: auto !important }"
  const [stage = new DOMRect()] = all(page.stage).map(visibleBox)
  const missingCards = all(`[${page.missingCardsAttribute}]`)
    .map((diagram) => diagram.getAttribute(page.missingCardsAttribute) ?? "")
    .filter((name) => name !== "")
  const measurements = {
    stageShare: (stage.width * stage.height) / (innerWidth * innerHeight),
    diagramTexts: all(`${page.diagram} *`).flatMap(textsOf),
    terminalRows: all(page.terminalRow).filter((row) => obstacleTo(row) === "").length,
    terminalText: all(page.terminalRow)
      .map(({ textContent }) => textContent)
      .join("\n"),
    editorLines: all(`${page.editor} :is(${page.editorText})`).map((text) =>
      Math.floor(visibleBox(text).height / linePixels),
    )[0],
    editorLinesUsed: Math.max(
      all(`${page.editor} .view-line`).length,
      ...all(`${page.editor} textarea`).map((field) => (field as HTMLTextAreaElement).value.split("\n").length),
    ),
    // A long line may go on to the right.
    editorParts: all(`${page.editor} :is(${page.editorPart})`).map((part) => ({
      name: nameOf(part),
      obstacle: isOnScreen(part) ? "" : "is out of view",
    })),
    messages: all(page.message).map(sight),
    taskStatement: all(page.taskStatement).slice(0, 1).map(sight),
    taskControls: all(page.taskControl).map(sight),
    scrollAreas: all(`${page.lesson}, ${page.lesson} *`)
      .filter((each) => !each.closest(page.excerpt))
      .filter(isOnScreen)
      .filter(scrolls).length,
    cutOffCode: all(`${page.lesson} :is(${page.code})`).filter(isCutOff).map(nameOf),
    unreadablePanels: all(page.panel)
      .filter((panel) => panel.ariaBusy === "true" || panel.scrollWidth > panel.clientWidth)
      .map(nameOf),
    namedCards: [
      ...all(page.namedCard).map(sight),
      ...missingCards.map((name) => ({ name, obstacle: "is not drawn" })),
    ],
    mentions: mentions(),
    controls: all(page.control)
      .filter((control) => isOnScreen(control) && !control.closest(`${page.diagram}, ${page.site}`))
      .map(nameOf),
    translatedCode: all("font > font")
      .filter((text) => getComputedStyle(text).fontFamily.includes("monospace") && /\p{L}/u.test(text.textContent))
      .map(nameOf),
    failedRegions: all(page.failedRegion).map(({ textContent }) => textContent),
    scrollsSideways: document.documentElement.scrollWidth > innerWidth,
  }
  hitEverything.remove()
  return measurements
}
