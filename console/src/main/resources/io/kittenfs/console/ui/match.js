// Decides which names a search or a filter finds.

/** @type {Record<string, string>} the letters that Unicode does not split into a plain one and an accent */
const PLAIN = { Æ: 'AE', Đ: 'D', Ħ: 'H', Ł: 'L', Ø: 'O', Œ: 'OE' };

/** @param {string} text */
const fold = (text) =>
  text
    .normalize('NFKD')
    .replace(/(?=\p{Mn})\p{Diacritic}/gu, '')
    .toLowerCase()
    .toUpperCase()
    .replace(/[ÆĐĦŁØŒ]/g, (letter) => PLAIN[letter]);

/**
 * Returns a test for names that contain all words of a text, in any order and case, with or without accents.
 * @type {(text: string) => (name: string) => boolean}
 */
export const matcher = (text) => {
  const words = fold(text).split(/\s+/);
  return (name) => {
    const folded = fold(name);
    return words.every((word) => folded.includes(word));
  };
};
