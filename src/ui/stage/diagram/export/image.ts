import fontUrl from "@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url"

/** Browsers refuse larger canvases. */
const sideMax = 16_000

/** A font as a CSS rule. If it cannot be fetched, the image uses a system font. */
export async function embeddedFont(family: string, url: string): Promise<string> {
  const response = await fetch(url).catch(() => undefined)
  if (!response?.ok) return ""
  const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCodePoint(byte))
  return `@font-face{font-family:"${family}";font-weight:100 900;src:url(data:font/woff2;base64,${btoa(bytes.join(""))})}`
}

export const embeddedPageFont = (): Promise<string> => embeddedFont("Inter Variable", fontUrl)

export const svgBlob = (markup: string): Blob => new Blob([markup], { type: "image/svg+xml" })

/** Draws an SVG document on a new canvas, enlarged by at most `scale`. */
export async function drawSvg(markup: string, scale: number): Promise<OffscreenCanvas> {
  const image = new Image()
  image.src = URL.createObjectURL(svgBlob(markup))
  try {
    await image.decode()
    const fitting = Math.min(scale, sideMax / Math.max(image.width, image.height))
    const canvas = new OffscreenCanvas(image.width * fitting, image.height * fitting)
    canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height)
    return canvas
  } finally {
    URL.revokeObjectURL(image.src)
  }
}
