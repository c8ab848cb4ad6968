#include "core/input/bytes/composed_text.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "core/input/bytes/file_text.hpp"

namespace signet {
namespace {

/// A combining mark, and pairs of letters without and with it.
struct Mark {
  char32_t mark;
  std::u32string_view letters;
};

// From the decompositions of Unicode 14: Latin, Greek, Cyrillic, Vietnamese and Japanese letters.
constexpr std::array kMarks = std::to_array<Mark>({
    {0x0300,
     U"AÀEÈIÌNǸOÒUÙWẀYỲaàeèiìnǹoòuùwẁyỳÂẦÊỀÔỒÜǛâầêềôồüǜĂẰăằĒḔēḕŌṐōṑƠỜơờƯỪưừЕЀИЍеѐ"
     U"иѝ"},
    {0x0301,
     U"AÁCĆEÉGǴIÍKḰLĹMḾNŃOÓPṔRŔSŚUÚWẂYÝZŹaácćeégǵiíkḱlĺmḿnńoópṕrŕsśuúwẃyýzź¨΅ÂẤÅǺ"
     U"ÆǼÇḈÊẾÏḮÔỐÕṌØǾÜǗâấåǻæǽçḉêếïḯôốõṍøǿüǘĂẮăắĒḖēḗŌṒōṓŨṸũṹƠỚơớƯỨưứΑΆΕΈΗΉΙΊΟΌΥΎΩΏ"
     U"αάεέηήιίοόυύωώϊΐϋΰϒϓГЃКЌгѓкќ"},
    {0x0302, U"AÂCĈEÊGĜHĤIÎJĴOÔSŜUÛWŴYŶZẐaâcĉeêgĝhĥiîjĵoôsŝuûwŵyŷzẑẠẬạậẸỆẹệỌỘọộ"},
    {0x0303, U"AÃEẼIĨNÑOÕUŨVṼYỸaãeẽiĩnñoõuũvṽyỹÂẪÊỄÔỖâẫêễôỗĂẴăẵƠỠơỡƯỮưữ"},
    {0x0304,
     U"AĀEĒGḠIĪOŌUŪYȲaāeēgḡiīoōuūyȳÄǞÆǢÕȬÖȪÜǕäǟæǣõȭöȫüǖǪǬǫǭȦǠȧǡȮȰȯȱИӢУӮиӣуӯḶḸḷḹṚṜ"
     U"ṛṝ"},
    {0x0306, U"AĂEĔGĞIĬOŎUŬaăeĕgğiĭoŏuŭȨḜȩḝАӐЕӖЖӁИЙУЎаӑеӗжӂийуўẠẶạặ"},
    {0x0307,
     U"AȦBḂCĊDḊEĖFḞGĠHḢIİMṀNṄOȮPṖRṘSṠTṪWẆXẊYẎZŻaȧbḃcċdḋeėfḟgġhḣmṁnṅoȯpṗrṙsṡtṫwẇxẋ"
     U"yẏzżŚṤśṥŠṦšṧſẛṢṨṣṩ"},
    {0x0308,
     U"AÄEËHḦIÏOÖUÜWẄXẌYŸaäeëhḧiïoötẗuüwẅxẍyÿÕṎõṏŪṺūṻΙΪΥΫιϊυϋϒϔІЇАӒЕЁЖӜЗӞИӤОӦУӰЧӴ"
     U"ЫӸЭӬаӓеёжӝзӟиӥоӧуӱчӵыӹэӭіїӘӚәӛӨӪөӫ"},
    {0x0309, U"AẢEẺIỈOỎUỦYỶaảeẻiỉoỏuủyỷÂẨÊỂÔỔâẩêểôổĂẲăẳƠỞơởƯỬưử"},
    {0x030A, U"AÅUŮaåuůwẘyẙ"},
    {0x030B, U"OŐUŰoőuűУӲуӳ"},
    {0x030C, U"AǍCČDĎEĚGǦHȞIǏKǨLĽNŇOǑRŘSŠTŤUǓZŽaǎcčdďeěgǧhȟiǐjǰkǩlľnňoǒrřsštťuǔzžÜǙüǚƷǮʒǯ"},
    {0x030F, U"AȀEȄIȈOȌRȐUȔaȁeȅiȉoȍrȑuȕѴѶѵѷ"},
    {0x0311, U"AȂEȆIȊOȎRȒUȖaȃeȇiȋoȏrȓuȗ"},
    {0x031B, U"OƠUƯoơuư"},
    {0x0323,
     U"AẠBḄDḌEẸHḤIỊKḲLḶMṂNṆOỌRṚSṢTṬUỤVṾWẈYỴZẒaạbḅdḍeẹhḥiịkḳlḷmṃnṇoọrṛsṣtṭuụvṿwẉyỵ"
     U"zẓƠỢơợƯỰưự"},
    {0x0324, U"UṲuṳ"},
    {0x0325, U"AḀaḁ"},
    {0x0326, U"SȘTȚsștț"},
    {0x0327, U"CÇDḐEȨGĢHḨKĶLĻNŅRŖSŞTŢcçdḑeȩgģhḩkķlļnņrŗsştţ"},
    {0x0328, U"AĄEĘIĮOǪUŲaąeęiįoǫuų"},
    {0x032D, U"DḒEḘLḼNṊTṰUṶdḓeḙlḽnṋtṱuṷ"},
    {0x032E, U"HḪhḫ"},
    {0x0330, U"EḚIḬUṴeḛiḭuṵ"},
    {0x0331, U"BḆDḎKḴLḺNṈRṞTṮZẔbḇdḏhẖkḵlḻnṉrṟtṯzẕ"},
    {0x3099,
     U"うゔかがきぎくぐけげこごさざしじすずせぜそぞただちぢつづてでとどはばひびふぶへべほぼゝゞウヴ"
     U"カガキギクグケゲコゴサザシジスズセゼソゾタダチヂツヅテデ"
     U"トドハバヒビフブヘベホボワヷヰヸヱヹヲヺヽヾ"},
    {0x309A, U"はぱひぴふぷへぺほぽハパヒピフプヘペホポ"},
});

/// Korean syllables are computed from their two or three parts (Unicode Standard, chapter 3.12).
std::optional<char32_t> compose_korean(char32_t before, char32_t next) {
  constexpr char32_t first_lead = 0x1100, first_vowel = 0x1161, first_tail = 0x11A7,
                     first_syllable = 0xAC00, leads = 19, vowels = 21, tails = 28;
  if (before >= first_lead && before < first_lead + leads && next >= first_vowel &&
      next < first_vowel + vowels)
    return first_syllable + ((before - first_lead) * vowels + (next - first_vowel)) * tails;
  const bool open = before >= first_syllable && before < first_syllable + leads * vowels * tails &&
                    (before - first_syllable) % tails == 0;
  if (open && next > first_tail && next < first_tail + tails) return before + (next - first_tail);
  return std::nullopt;
}

std::optional<char32_t> compose(char32_t before, char32_t next) {
  const auto* mark = std::ranges::find(kMarks, next, &Mark::mark);
  if (mark == kMarks.end()) return compose_korean(before, next);
  for (std::size_t i = 0; i < mark->letters.size(); i += 2)
    if (mark->letters[i] == before) return mark->letters[i + 1];
  return std::nullopt;
}

/// `text` is UTF-8.
std::u32string letters_of(std::string_view text) {
  std::u32string letters;
  for (std::size_t at = 0; at < text.size();) {
    const auto first = static_cast<unsigned char>(text[at]);
    const std::size_t more = first < 0xC0U ? 0 : first < 0xE0U ? 1 : first < 0xF0U ? 2 : 3;
    char32_t letter = more == 0 ? first : first & (0x3FU >> more);
    for (std::size_t i = 1; i <= more && at + i < text.size(); ++i)
      letter = letter << 6 | (static_cast<unsigned char>(text[at + i]) & 0x3FU);
    letters += letter;
    at += more + 1;
  }
  return letters;
}

void append(std::string& text, char32_t letter) {
  const auto add = [&](char32_t bits) { text += static_cast<char>(bits); };
  if (letter < 0x80) return add(letter);
  if (letter < 0x800) {
    add(0xC0 | letter >> 6);
  } else {
    if (letter < 0x10000) {
      add(0xE0 | letter >> 12);
    } else {
      add(0xF0 | letter >> 18);
      add(0x80 | (letter >> 12 & 0x3F));
    }
    add(0x80 | (letter >> 6 & 0x3F));
  }
  add(0x80 | (letter & 0x3F));
}

}  // namespace

std::string composed(std::string_view text) {
  if (!is_utf8(text)) return std::string(text);
  std::u32string letters;
  for (const char32_t letter : letters_of(text)) {
    const auto whole = letters.empty() ? std::nullopt : compose(letters.back(), letter);
    if (whole) {
      letters.back() = *whole;
    } else {
      letters += letter;
    }
  }
  std::string result;
  for (const char32_t letter : letters) append(result, letter);
  return result;
}

}  // namespace signet
