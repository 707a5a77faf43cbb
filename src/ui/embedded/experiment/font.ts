import inter from "@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?inline"

/** Labels are fitted with Inter's widths. The script carries the font, so that it costs no request and no reflow. */
export function addFigureFont(): void {
  const bytes = Uint8Array.from(atob(inter.slice(inter.indexOf(",") + 1)), (character) => character.charCodeAt(0))
  document.fonts.add(new FontFace("Inter Variable", bytes, { weight: "100 900" }))
}
