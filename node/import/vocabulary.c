/* Each list has a space before and after every word. */
#include "node/import/vocabulary.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"

/* More than the length of any list. */
#define RANKS_PER_LIST 4096

/* In order of rank: "Ort" supplies a place's name only if there is no "Name". */
static const struct {
    struct meaning meaning;
    const char *words;
} terms[] = {
    {{.term = TERM_NAME}, " name bezeichnung title titel treasure schatz station "},
    {{.term = TERM_PLACE}, " place ort standort location "},
    {{.term = TERM_NAME},
     " nom nombre nome naam navn namn nimi nazwa nazev nazov naziv nume nev isim adı nama titre "
     "titulo titolo tytuł название наименование имя назва име ονομα ονομασια 名前 名称 名稱 이름 "
     "명칭 שם الاسم اسم ชื่อ नाम placename "},
    {{.term = TERM_NAME}, " id "},
    {{.term = TERM_NAME}, " waypoint wegpunkt tresor tesoro tesouro "},
    {{.term = TERM_PLACE},
     " lieu emplacement localisation endroit ubicacion lugar localizacion sitio luogo localita "
     "local localizacao locatie plaats plats sted sijainti paikka lokalizacja miejsce misto poloha "
     "hely helyszin konum lokasi lage site spot where wo treffpunkt fundort место местоположение "
     "місце τοποθεσια 場所 位置 地点 地點 위치 장소 מיקום الموقع "},
    {{.term = TERM_NAME}, " nr no "},
    {{.term = TERM_PLACE, .weak = true},
     " position posicion posizione posicao positie posisjon pozycja pozice pos gps geo geolocation "
     "geoposition geopoint point punkt punto позиция "},
    {{.term = TERM_RADIUS}, " radius umkreis "},
    {{.term = TERM_RADIUS, .weak = true},
     " rayon radio raggio raio straal radie promien polomer радиус радіус 半径 반경 "},
    {{.term = TERM_POINTS}, " points punkte "},
    {{.term = TERM_POINTS, .weak = true},
     " pts puntos punti pontos punten poang poeng pisteet punkty очки баллы бали "},
    {{.term = TERM_POINTS, .weak = true, .counts = true},
     " score marks punktzahl punktezahl bareme puntuacion puntaje punteggio "},
    {{.term = TERM_SUPPLY}, " supply vorrat "},
    {{.term = TERM_CODE}, " code codewort "},
    {{.term = TERM_CODE, .weak = true},
     " codes codeword qrcode geheimcode losungswort password passwort codigo codice kod kode koodi "
     "код κωδικοσ コード 代码 코드 "},
    {{.term = TERM_HINT, .tip = true}, " hint "},
    {{.term = TERM_HINT}, " hinweis "},
    {{.term = TERM_HINT, .tip = true}, " tipp "},
    {{.term = TERM_HINT, .weak = true, .tip = true}, " hints "},
    {{.term = TERM_HINT, .weak = true},
     " clue clues indice pista indizio dica aanwijzing ledtrad vihje wskazowka подсказка підказка "
     "ヒント 提示 힌트 "},
    {{.term = TERM_QUESTION},
     " question frage pregunta domanda pergunta vraag вопрос 質問 问题 riddle ratsel raetsel "
     "enigme devinette acertijo questions fragen fraga spørsmal spørgsmal kysymys pytanie otazka "
     "kerdes soru pertanyaan intrebare pitanje питання запитання въпрос ερωτηση 問題 질문 문제 "
     "שאלה السؤال سؤال คำถาม प्रश्न "
     "task challenge puzzle statement aufgabe aufgabenstellung aussage enonce consigne defi "
     "affirmation enunciado adivinanza reto desafio afirmacion "},
    {{.term = TERM_ANSWERS},
     " answer answers antwort antworten reponse reponses respuesta respuestas risposta resposta "
     "antwoord ответ 答え 答案 risposte respostas antwoorden svar vastaus vastaukset odpowiedz "
     "odpowiedzi odpoved odpovedi valasz cevap yanıt jawaban raspuns odgovor ответы ответа "
     "відповідь відповіді отговор απαντηση 解答 回答 답 답변 תשובה الإجابة إجابة الجواب คำตอบ "
     "उत्तर "},
    {{.term = TERM_NOTE},
     " note notes notiz bemerkung description beschreibung desc comment kommentar cmt comments "
     "remarque commentaire descripcion descrizione descricao beschrijving beskrivning opis popis "
     "описание 説明 描述 설명 "},
    {{.term = TERM_LATITUDE},
     " latitude lat breitengrad latitud latitudine latitudes lattitude gpslatitude gpslat "
     "breedtegraad breddegrad leveysaste enlem lintang широта ширина 緯度 纬度 위도 ละติจูด 北緯 "
     "北纬 南緯 南纬 북위 남위 noorderbreedte zuiderbreedte "},
    {{.term = TERM_LATITUDE, .weak = true}, " breite br breedte szerokosc szelesseg πλατοσ "},
    {{.term = TERM_LATITUDE, .weak = true, .s_north = true}, " sirka sirina "},
    {{.term = TERM_LONGITUDE},
     " longitude lon lng longitudes gpslongitude gpslon lengdegrad længdegrad pituusaste boylam "
     "bujur долгота довгота 経度 經度 经度 경도 ลองจิจูด 東経 東經 东经 西経 西經 西经 동경 서경 "
     "oosterlengte westerlengte "},
    {{.term = TERM_LONGITUDE, .letter_o = 'E'}, " langengrad laengengrad lengtegraad "},
    {{.term = TERM_LONGITUDE, .letter_o = 'W'}, " longitudine "},
    {{.term = TERM_LONGITUDE, .weak = true, .letter_o = 'E'}, " lange laenge lengte "},
    {{.term = TERM_LONGITUDE, .weak = true},
     " long longitud długosc dlugosc delka dlzka duzina hosszusag μηκοσ дължина "},
    {{.term = TERM_X}, " x xcoord xkoord "},
    {{.term = TERM_Y}, " y ycoord ykoord "},
    {{.term = TERM_EASTING}, " easting eastings rechtswert ostwert "},
    {{.term = TERM_NORTHING}, " northing northings hochwert nordwert "},
    {{.term = TERM_LAT_LON}, " latlon latlng latlong 緯度経度 위경도 "},
    {{.term = TERM_LON_LAT}, " lonlat lnglat longlat xy 経度緯度 经纬度 經緯度 "},
    {{.term = TERM_COORDINATES},
     " coordinates coordinate coords coord koordinaten koordinate koord geokoordinaten coordonnees "
     "coordonnee coordenadas coordenada coordinata coordinaten koordinater koordinaatit "
     "koordinatak koordinatlar koordinat wspołrzedne souradnice suradnice coordonate координаты "
     "координати координата συντεταγμενεσ 座標 坐标 좌표 พิกัด "},
    {{.term = TERM_GEOMETRY}, " wkt ewkt geometry geom geometrie geometria "},
    {{.term = TERM_LINK},
     " link url uri lien enlace ссылка map maps karte kartenlink carte mapa mappa google osm "
     "openstreetmap plus pluscode olc "},
    {{.term = TERM_HEMISPHERE},
     " hemisphere hemi hem hemisphare hemisphaere halbkugel hemisferio emisfero halfrond "
     "полушарие gpslatituderef gpslongituderef latituderef longituderef latref lonref połkula "
     "polokoule halvklot 半球 "},
    {{.term = TERM_HEMISPHERE, .weak = true},
     " ref dir direction richtung direccion cardinal indicator sign vorzeichen "},
    {{.term = TERM_DEGREES},
     " grad deg degree degrees degres grados gradi graus graden градусы град градусах 度 "},
    {{.term = TERM_MINUTES}, " min mins minutes minute minuten minutos minuti "},
    {{.term = TERM_SECONDS}, " sec secs sek seconds second sekunden secondes segundos secondi "},
    {{.term = TERM_CRS}, " crs srs srid epsg projection koordinatensystem "},
    {{.term = TERM_NOT_DEGREES},
     " utm mgrs mercator gk gauss kruger krueger lambert lv ch swiss bng osgb rd sweref mga nztm "
     "gcj bd ed rad radians radian gon px pixel pixels "},
    {{.term = TERM_FILLER},
     " in en em im of the and und et or oder ou de du des der del di do da la greenwich qr secret "
     "word wort "
     "optional dezimal dezimalgrad decimal decimals decimaux decimales decimale decimali decimais "
     "dec dd dms ddm dmm wgs etrs geogr geog geographische geografische geographic geographical "
     "geographique geographiques geografica geograficas geografiche geograficzna geograficzne "
     "zemepisna geografska foldrajzi γεωγραφικο географическая географска ш д "},
};

/* Besides these, the terms for questions, answers and hints, and the fillers. */
static const struct {
    enum quiz_word meaning;
    const char *words;
} quiz[] = {
    {QUIZ_FILLER,
     " s n a an text texte texto testo tekst possible possibles mogliche moegliche "
     "posible posibles multiple find finding fund dem nachricht message trouvaille coup "
     "decouverte hallazgo el un une for fur pour para "},
    {QUIZ_SOLUTION,
     " solution solutions losung losungen loesung loesungen musterlosung solucion soluciones "
     "soluzione soluzioni solucao gabarito oplossing losning løsning facit fasit ratkaisu "
     "rozwiazanie reseni riesenie megoldas cozum solusi solutie rjesenje решение разгадка отгадка "
     "розвязок λυση 正解 正答 正确答案 正確答案 정답 פתרון الحل เฉลย "},
    {QUIZ_CORRECT,
     " correct right expected key richtig richtige richtigen korrekt korrekte erwartete bonne "
     "bonnes correcte correctes attendue attendues juste correcta correctas correcto esperada "
     "corretta corrette giusta esatta correta certa juiste goede ratt riktig rigtigt rigtige "
     "korrekta oikea poprawna prawidłowa spravna helyes dogru benar kunci corect tocan правильный "
     "верный правильна верен правилен σωστη נכונה الصحيحة सही "},
    {QUIZ_ACCEPTED,
     " accepted acceptable allowed valid other also further akzeptierte erlaubte gultige "
     "zulassige weitere andere acceptee acceptees admises valides autre autres aceptada aceptadas "
     "valida validas otra otras accettate altra altre aceitas outra outras другой другие "},
    {QUIZ_ALTERNATIVE, " alternative alternatives alternate alt alternativen alternativa "
                       "alternativas alternativ alternatief alternatieve alternatywna "
                       "альтернативный "},
    {QUIZ_WRONG,
     " wrong incorrect false distractor falsch falsche falschen mauvaise mauvaises fausse fausses "
     "incorrecte incorrecta incorrectas falsa sbagliata errata errada incorreta fout foute fel "
     "feil forkert vaara błedna spatna неправильный неверный 誤答 不正解 错误答案 오답 "},
    {QUIZ_CHOICE,
     " choice choices option options optionen auswahl antwortmoglichkeit antwortmoglichkeiten "
     "antwortmoeglichkeit antwortoption moglichkeit choix proposition propositions opcion opciones "
     "opzione opzioni scelta opcao opcoes optie opties keuze svarsalternativ svaralternativ "
     "svarmulighed vaihtoehto opcja wariant moznost lehetoseg secenek pilihan optiune varianta "
     "opcija вариант варианты варіант επιλογη 選択肢 选项 選項 보기 선택지 אפשרות خيار الخيار "
     "ตัวเลือก विकल्प "},
    {QUIZ_TOLERANCE,
     " tolerance toleranz tolerancia tolleranza tolerantie tolerans toleranse toleranssi "
     "tolerancja toleransi toleranta tolerancija допуск погрешность похибка ανοχη 許容誤差 誤差 "
     "误差 "
     "容差 오차 "},
    {QUIZ_TIP,
     " tip tips tipps hilfe astuce astuces pouce conseil aide ayuda consejo suggerimento aiuto "
     "ajuda vinkki podpowiedz napoveda segitseg ipucu petunjuk indiciu совет порада "
     "υποδειξη רמז تلميح คำใบ้ संकेत "},
    {QUIZ_COST,
     " cost costs price penalty kosten preis abzug cout prix penalite coste costo precio "
     "custo kostnad hinta koszt cena стоимость штраф コスト 费用 비용 "},
    {QUIZ_AFTER,
     " after afterwards danach nachher nach apres ensuite despues tras dopo depois apos "
     "daarna efter etter jalkeen potem poto utana sonra setelah dupa после після след "
     "μετα 之后 之後 発見後 이후 אחרי بعد หลังจาก बाद "},
    {QUIZ_TRIES, " tries attempts versuche essais dessais tentatives intentos tentativi "},
    {QUIZ_AMOUNT, " number max maximum anzahl nombre numero "},
    {QUIZ_TASK, " task challenge aufgabe defi consigne reto desafio "},
    {QUIZ_PHOTO, " photo foto photographique fotografico fotografica "},
    {QUIZ_PHOTO_TASK, " fotoaufgabe fotoauftrag "},
};

static const struct {
    char letter;
    const char *words;
} compass[] = {
    {'N', " n north northern nord norden nordlich nordliche noerdliche norte noord norr nb "
          "noorderbreedte połnocna sever severni kuzey с сш север северная пн 北 北緯 北纬 북위 "},
    {'S', " s south southern sud sued suden sudlich sudliche suedliche sur sul zuid syd zb "
          "zuiderbreedte południowa jih jizni guney ю юш юг южная пд 南 南緯 南纬 남위 "},
    {'E', " e east eastern ost øst ø osten ostlich ostliche oestliche est este leste oost ol "
          "oosterlengte wschodnia vychod vychodni dogu в вд восток восточная сх 東 东 東経 東經 "
          "东经 동경 "},
    {'W',
     " w west western westen westlich westliche ouest oeste ovest oest vest vast wl westerlengte "
     "zachodnia zapad zapadni batı з зд запад западная зх 西 西経 西經 西经 서경 "},
    {'O', " o "},
    /* V is west in Swedish and east in Czech, Z is south in Dutch and west in Czech, and L is east
     * in Portuguese and west in Finnish. */
    {COMPASS_AMBIGUOUS, " v z l "},
};

static const struct {
    uint32_t length_um;
    const char *words;
} units[] = {
    {1000000, " m meter metern meters metre metres metros metri metro м метры метров 米 "},
    {1000000000, " km kilometer kilometern kilometers kilometre kilometres kilometros км "},
    {10000, " cm "},
    {1000, " mm "},
    {304800, " ft feet foot fuss pieds pies "},
    {914400, " yd yds yard yards "},
    {1609344000, " mi mile miles meilen "},
};

static const char sums[] =
    " total totals subtotal sum summe gesamt gesamtsumme gesamtergebnis insgesamt zwischensumme "
    "ergebnis somme totaux totales suma totale somma soma totaal totalt summa yhteensa razem "
    "celkem spolu osszesen toplam jumlah итого итог всего сумма разом συνολο 合計 合计 总计 總計 "
    "総計 小計 합계 ";

static const char means[] =
    " average avg mean mittelwert durchschnitt moyenne promedio media gemiddelde среднее 平均 ";

static const char wgs84_codes[] =
    " 4326 4979 4258 4937 4269 6318 4617 4283 7844 4167 4171 4612 6668 4674 4490 4619 4148 ";

/* --- The index -------------------------------------------------------------------------------- */

/* A word may be in one list of each table. */
enum word_table {
    TABLE_TERMS,
    TABLE_COMPASS,
    TABLE_UNITS,
    TABLE_SUMS,
    TABLE_MEANS,
    TABLE_WGS84,
    TABLE_QUIZ
};

struct indexed_word {
    enum word_table table;
    unsigned list;
    const char *text; /* not terminated */
    size_t length;
};

#define INDEXED_MAX 2048

/* Sorted once, because every heading and many cells are looked up. */
static struct indexed_word indexed[INDEXED_MAX];
static size_t indexed_count;

static int compare(const void *left, const void *right)
{
    const struct indexed_word *a = left, *b = right;
    if (a->table != b->table)
        return a->table < b->table ? -1 : 1;
    if (a->length != b->length)
        return a->length < b->length ? -1 : 1;
    return memcmp(a->text, b->text, a->length);
}

static void index_list(enum word_table table, unsigned list, const char *words)
{
    for (const char *at = words + 1; *at != '\0'; at += strcspn(at, " ") + 1) {
        CHECK(indexed_count < INDEXED_MAX);
        indexed[indexed_count++] = (struct indexed_word){table, list, at, strcspn(at, " ")};
    }
}

static void build_index(void)
{
    for (unsigned i = 0; i < sizeof terms / sizeof terms[0]; i++)
        index_list(TABLE_TERMS, i, terms[i].words);
    for (unsigned i = 0; i < sizeof compass / sizeof compass[0]; i++)
        index_list(TABLE_COMPASS, i, compass[i].words);
    for (unsigned i = 0; i < sizeof units / sizeof units[0]; i++)
        index_list(TABLE_UNITS, i, units[i].words);
    for (unsigned i = 0; i < sizeof quiz / sizeof quiz[0]; i++)
        index_list(TABLE_QUIZ, i, quiz[i].words);
    index_list(TABLE_SUMS, 0, sums);
    index_list(TABLE_MEANS, 0, means);
    index_list(TABLE_WGS84, 0, wgs84_codes);
    qsort(indexed, indexed_count, sizeof indexed[0], compare);
    for (size_t i = 1; i < indexed_count; i++)
        CHECK(compare(&indexed[i - 1], &indexed[i]) != 0);
}

static const struct indexed_word *look_up(enum word_table table, const char *word)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    const struct indexed_word key = {.table = table, .text = word, .length = strlen(word)};
    CHECK(pthread_once(&once, build_index) == 0);
    return bsearch(&key, indexed, indexed_count, sizeof indexed[0], compare);
}

/* --- Lookups ---------------------------------------------------------------------------------- */

struct meaning vocabulary_find(const char *word)
{
    const struct indexed_word *found = look_up(TABLE_TERMS, word);
    if (found == NULL)
        return (struct meaning){.term = TERM_UNKNOWN};
    struct meaning meaning = terms[found->list].meaning;
    meaning.rank =
        found->list * RANKS_PER_LIST + (unsigned)(found->text - terms[found->list].words) + 1;
    return meaning;
}

enum quiz_word vocabulary_quiz(const char *word)
{
    static const enum quiz_word of_terms[TERM_COUNT] = {[TERM_FILLER] = QUIZ_FILLER,
                                                        [TERM_QUESTION] = QUIZ_QUESTION,
                                                        [TERM_ANSWERS] = QUIZ_ANSWER,
                                                        [TERM_HINT] = QUIZ_HINT};
    const struct indexed_word *found = look_up(TABLE_QUIZ, word);
    return found != NULL ? quiz[found->list].meaning : of_terms[vocabulary_find(word).term];
}

unsigned vocabulary_compound_rank(void)
{
    return vocabulary_find("id").rank - 1;
}

char vocabulary_compass(const char *word)
{
    const struct indexed_word *found = look_up(TABLE_COMPASS, word);
    return found != NULL ? compass[found->list].letter : '\0';
}

uint32_t vocabulary_unit_um(const char *word)
{
    const struct indexed_word *found = look_up(TABLE_UNITS, word);
    return found != NULL ? units[found->list].length_um : 0;
}

enum aggregate vocabulary_aggregate(const char *word)
{
    if (look_up(TABLE_SUMS, word) != NULL)
        return AGGREGATE_SUM;
    return look_up(TABLE_MEANS, word) != NULL ? AGGREGATE_MEAN : AGGREGATE_NONE;
}

bool vocabulary_is_wgs84(const char *word)
{
    return look_up(TABLE_WGS84, word) != NULL;
}
