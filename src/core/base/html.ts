const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" }

/** Makes text safe inside an element or a double-quoted attribute. */
export const escapeHtml = (text: string): string => text.replaceAll(/[&<>"]/g, (each) => entities[each] ?? each)
