/**
 * Escapes ESC and carriage return, so that a terminal displays them instead of interpreting them. Upstream:
 * cli-runtime's EscapeTerminal.
 */
export const escapeTerminal = (text: string): string => text.replaceAll("\x1b", "^[").replaceAll("\r", "\\r")
